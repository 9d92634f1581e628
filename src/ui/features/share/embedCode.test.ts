/** Tests escaping in the generated iframe HTML. */
import { expect, it } from 'vitest';
import { buildEmbedCode } from './embedCode';

it('escapes user text in attribute values', () => {
  const code = buildEmbedCode('https://a.org/embed.html#s=x&loop=yes', 'A "split" <vote>');
  expect(code).toContain('src="https://a.org/embed.html#s=x&amp;loop=yes"');
  expect(code).toContain('title="A &quot;split&quot; &lt;vote>"');
});
