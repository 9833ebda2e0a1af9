// Measures a slide as a class sees it.

/** Returns the number of texts on the slide, their least size in pixels of the screen, and those that are cut off. */
export const measure = (page) =>
  page.evaluate(() => {
    const texts = [];
    const walker = document.createTreeWalker(document.querySelector(".slide"), NodeFilter.SHOW_TEXT);
    const slide = walker.root;
    const zoom = slide.getBoundingClientRect().height / slide.offsetHeight;
    while (walker.nextNode()) {
      const { data, parentElement: element } = walker.currentNode;
      if (!data.trim() || !element.getClientRects().length || element.closest(".visually-hidden")) continue;
      const size = parseFloat(getComputedStyle(element).fontSize) * zoom;
      const frame = (
        element.closest(".stage-frame, .slide-head, .slide-point, .slide-summary") ?? slide
      ).getBoundingClientRect();
      // A row of records shows as many as fit.
      const box = (element.closest(".q-cells, .flow-cells") ?? element).getBoundingClientRect();
      texts.push({ data, size, isCut: box.bottom > frame.bottom + 2 || box.right > frame.right + 2 });
    }
    for (const { text, size, box, canvas } of painted(".slide").texts) {
      const frame = canvas.closest(".stage-frame").getBoundingClientRect();
      texts.push({ data: text, size, isCut: box.bottom > frame.bottom + 2 || box.right > frame.right + 2 });
    }
    const minSize = Math.round(Math.min(...texts.map(({ size }) => size)) * 100) / 100;
    return { count: texts.length, minSize, cut: texts.filter(({ isCut }) => isCut).map(({ data }) => data) };
  });
