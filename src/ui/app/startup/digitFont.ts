/** Takes the page's digits from Figtree, because Atkinson's slashed zero reads as 8 in small print. */
import url from '@fontsource-variable/figtree/files/figtree-latin-wght-normal.woff2';

export function addDigitFont(): void {
  document.fonts.add(
    new FontFace('Digits', `url(${url})`, {
      unicodeRange: 'U+30-39',
      weight: '300 900',
      display: 'swap',
    }),
  );
}
