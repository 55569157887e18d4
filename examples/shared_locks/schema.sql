CREATE TABLE IF NOT EXISTS quorate_fence (name VARCHAR(250) PRIMARY KEY, token BIGINT NOT NULL);
-- The number is deliberately not unique, so that only the lock and its fence prevent duplicates.
CREATE TABLE invoices (number BIGINT NOT NULL, token BIGINT NOT NULL);
