/**
 * Tests that the app's style sheets are inlined into SVG attributes according to the CSS cascade.
 */
import { describe, expect, it } from 'vitest';
import { inlineSvgStyles } from './inlineSvgStyles';
import { SvgNode, appendSvgNode, serializeSvg } from './svgTree';

/** Returns the styled SVG of one element inside a group with the classes `parentClass`. */
function renderStyled(
  tag: string,
  name: string,
  parentClass = '',
  theme: 'paper' | 'night' = 'paper',
): string {
  const group = new SvgNode('g', { class: parentClass });
  appendSvgNode(group, tag, { class: name, d: 'M0 0H1', 'data-node': 'n1', 'aria-hidden': 'true' });
  inlineSvgStyles(group, theme);
  return serializeSvg(group);
}

describe('inlineStyles', () => {
  it('uses the colors of the requested theme', () => {
    expect(renderStyled('path', 'stage-link')).toContain('stroke="#8a8377"');
    expect(renderStyled('path', 'stage-link', '', 'night')).toContain('stroke="#7b8596"');
  });

  it('applies the more specific selector regardless of order', () => {
    expect(renderStyled('circle', 'node-disc', 'node')).toContain('fill="#ffffff"');
    expect(renderStyled('circle', 'node-disc', 'node is-seated')).toContain('fill="#f2c14e"');
  });

  it('inherits CSS variables from ancestors', () => {
    expect(renderStyled('path', 'pill-sign', 'pill tone-no')).toContain('stroke="#b04c00"');
  });

  it('removes attributes that only the app needs', () => {
    const text = renderStyled('path', 'stage-link', 'stage-svg');
    expect(text).not.toMatch(/class|data-|aria-|var\(|cursor/);
  });

  it('draws a text outline as a separate element under the text', () => {
    const text = renderStyled('text', 'label-text label-name');
    expect(text.match(/<text/g)).toHaveLength(2);
    expect(text.indexOf('stroke="#faf7f2"')).toBeLessThan(text.indexOf('fill="#1f2430"'));
    expect(text).not.toContain('paint-order');
  });

  it('removes invisible elements', () => {
    const group = new SvgNode('g');
    appendSvgNode(group, 'circle', { class: 'node-hit', r: 9 });
    appendSvgNode(group, 'path', { d: 'M0 0', display: 'none', stroke: '#000' });
    appendSvgNode(group, 'text', {}, 'stays');
    inlineSvgStyles(group, 'paper');
    expect(serializeSvg(group)).toBe('<g><text>stays</text></g>');
  });
});

describe('text', () => {
  it('escapes markup and replaces characters that XML forbids', () => {
    const group = new SvgNode('g');
    appendSvgNode(group, 'text', {}, '<b a="1">&amp;\u0007\uD83D 🎉</b>');
    expect(serializeSvg(group)).toBe(
      '<g><text>&lt;b a=&quot;1&quot;&gt;&amp;amp;&#65533;&#65533; &#127881;&lt;/b&gt;</text></g>',
    );
  });
});
