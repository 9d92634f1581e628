/**
 * Tests that the app's style sheets are inlined into SVG attributes according to the CSS cascade.
 */
import { describe, expect, it } from 'vitest';
import { dress } from './looks';
import { Shape, add, textOf } from './tree';

/** Returns the styled SVG of one element inside a group with the classes `parentClass`. */
function dressed(
  tag: string,
  name: string,
  around = '',
  look: 'paper' | 'night' = 'paper',
): string {
  const group = new Shape('g', { class: around });
  add(group, tag, { class: name, d: 'M0 0H1', 'data-node': 'n1', 'aria-hidden': 'true' });
  dress(group, look);
  return textOf(group);
}

describe("inlineStyles", () => {
  it("uses the colors of the requested theme", () => {
    expect(dressed('path', 'stage-link')).toContain('stroke="#8a8377"');
    expect(dressed('path', 'stage-link', '', 'night')).toContain('stroke="#7b8596"');
  });

  it("applies the more specific selector regardless of order", () => {
    expect(dressed('circle', 'node-disc', 'node')).toContain('fill="#f1ece3"');
    expect(dressed('circle', 'node-disc', 'node is-seated')).toContain('fill="#e69f00"');
  });

  it("inherits CSS variables from ancestors", () => {
    expect(dressed('path', 'pill-sign', 'pill tone-no')).toContain('stroke="#d55e00"');
  });

  it("removes attributes that only the app needs", () => {
    const text = dressed('path', 'stage-link', 'stage-svg');
    expect(text).not.toMatch(/class|data-|aria-|var\(|cursor/);
  });

  it("draws a text outline as a separate element under the text", () => {
    const text = dressed('text', 'label-name');
    expect(text.match(/<text/g)).toHaveLength(2);
    expect(text.indexOf('stroke="#faf7f2"')).toBeLessThan(text.indexOf('fill="#1f2430"'));
    expect(text).not.toContain('paint-order');
  });

  it("removes invisible elements", () => {
    const group = new Shape('g');
    add(group, 'circle', { class: 'node-hit', r: 9 });
    add(group, 'path', { d: 'M0 0', display: 'none', stroke: '#000' });
    add(group, 'text', {}, 'stays');
    dress(group, 'paper');
    expect(textOf(group)).toBe('<g><text>stays</text></g>');
  });
});

describe('text', () => {
  it("escapes markup and replaces characters that XML forbids", () => {
    const group = new Shape('g');
    add(group, 'text', {}, '<b a="1">&amp;\u0007\uD83D 🎉</b>');
    expect(textOf(group)).toBe(
      '<g><text>&lt;b a=&quot;1&quot;&gt;&amp;amp;&#65533;&#65533; &#127881;&lt;/b&gt;</text></g>',
    );
  });
});
