/** Updates text that changes during playback. */

/**
 * Edits the text node of an element that contains only text. Setting `textContent` would replace the
 * node, which makes the browser rebuild the element's layout objects.
 */
export function updateText(element: Element, text: string): void {
  if (element.firstChild?.nodeName === '#text' && text !== '') element.firstChild.nodeValue = text;
  else element.textContent = text;
}
