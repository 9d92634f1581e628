/** The code that puts a frame into a page, whatever people wrote. */
import { expect, it } from 'vitest';
import { frameCode } from './frameCode';

it('keeps whatever people wrote inside its quotes', () => {
  const code = frameCode('https://a.org/embed.html#s=x&loop=yes', 'A "split" <vote>');
  expect(code).toContain('src="https://a.org/embed.html#s=x&amp;loop=yes"');
  expect(code).toContain('title="A &quot;split&quot; &lt;vote>"');
});
