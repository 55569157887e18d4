"""Small helpers that import nothing else of Quorate but its errors."""
