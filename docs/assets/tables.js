// Marks the tables that are wider than the text, so that site.css can stack their cells on a small
// screen. A stacked table has no header row, so each cell gets the name of its column.
function markWideTables() {
  for (const table of document.querySelectorAll(".md-typeset table:not([class])")) {
    delete table.dataset.stacked; // the screen may have become wider
    const text = table.closest(".md-typeset").getBoundingClientRect();
    if (table.getBoundingClientRect().right <= text.right + 1) continue;

    table.dataset.stacked = "";
    for (const cell of table.querySelectorAll("td")) {
      const column = table.tHead.rows[0].cells[cell.cellIndex].textContent.trim();
      if (column) cell.dataset.label = column;
    }
  }
}

// The theme wraps each table once the page has loaded, which changes the table's width.
document$.subscribe(markWideTables);
// A table in a closed <details> has no width yet.
document.addEventListener("toggle", markWideTables, { capture: true });
// A phone also sends "resize" whenever scrolling hides its address bar, which changes no width.
let markedWidth = innerWidth;
addEventListener("resize", () => {
  if (innerWidth !== markedWidth) markWideTables();
  markedWidth = innerWidth;
});
