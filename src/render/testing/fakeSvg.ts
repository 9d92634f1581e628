/** A fake SVG element that counts writes, for tests without a DOM. */

/** Implements only the parts of the element API that the painters use. */
export class FakeSvgElement {
  /** Number of writes to all fake elements. Tests reset it to 0. */
  static writes = 0;
  readonly children: FakeSvgElement[] = [];
  readonly attributes = new Map<string, string>();
  private text = '';

  constructor(readonly tag: string) {}

  /** A fake document that creates more fake elements. */
  readonly ownerDocument = {
    createElementNS: (_space: string, tag: string): FakeSvgElement => new FakeSvgElement(tag),
  };

  setAttribute(name: string, value: string): void {
    FakeSvgElement.writes++;
    this.attributes.set(name, value);
  }

  appendChild(child: FakeSvgElement): void {
    FakeSvgElement.writes++;
    // As in the DOM, appending an existing child moves it to the end.
    const at = this.children.indexOf(child);
    if (at >= 0) this.children.splice(at, 1);
    this.children.push(child);
  }

  set textContent(value: string) {
    FakeSvgElement.writes++;
    this.text = value;
  }

  get textContent(): string {
    return this.text;
  }

  remove(): void {
    this.attributes.set('removed', 'true');
  }

  /** Returns this element and all of its descendants. */
  all(): readonly FakeSvgElement[] {
    return [this, ...this.children.flatMap((child) => child.all())];
  }
}
