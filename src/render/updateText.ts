/** Updates text that changes during playback. */

/**
 * Edits the text node of an element that contains only text. Setting `textContent` would replace the
 * node, which makes the browser rebuild the element's layout objects.
 */
export function updateText(element: Element, text: string): void {
  const { firstChild } = element;
  // A browser's translation can split the text into several nodes.
  if (firstChild?.nodeName === '#text' && !firstChild.nextSibling && text !== '')
    firstChild.nodeValue = text;
  else element.textContent = text;
}
