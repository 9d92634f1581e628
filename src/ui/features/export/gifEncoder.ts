/**
 * Encodes frames as a GIF. Each frame stores only the pixels that changed, and the rest are
 * transparent.
 */
import { GIFEncoder, applyPalette, quantize } from 'gifenc';
import type { AnimationEncoder } from './exportAnimation';

/** One palette entry is reserved for unchanged pixels. */
const MAX_COLORS = 255;
const TRANSPARENT_INDEX = 255;

/**
 * The number of most frequent colors that the palette keeps exact, so that large areas do not
 * flicker between frames.
 */
const DOMINANT_COLOR_COUNT = 16;

function findDominantColors(pixels: Uint32Array): readonly number[] {
  const counts = new Map<number, number>();
  for (const pixel of pixels) counts.set(pixel, (counts.get(pixel) ?? 0) + 1);
  const mostFrequent = [...counts].sort(([, a], [, b]) => b - a).slice(0, DOMINANT_COLOR_COUNT);
  return mostFrequent.map(([pixel]) => pixel);
}

const toRgb = (pixel: number): number[] => [pixel & 255, (pixel >> 8) & 255, (pixel >> 16) & 255];

export function createGifEncoder(canvas: HTMLCanvasElement): AnimationEncoder {
  const { width, height } = canvas;
  const context = canvas.getContext('2d', { willReadFrequently: true });
  if (context === null) throw new Error('this browser does not support canvas rendering');
  const gif = GIFEncoder();
  let lastPixels: Uint32Array | null = null;
  let dominantColors: ReturnType<typeof findDominantColors> = [];
  return {
    add: (seconds) => {
      const pixels = new Uint32Array(context.getImageData(0, 0, width, height).data.buffer);
      const previous = lastPixels;
      if (previous === null) dominantColors = findDominantColors(pixels);
      const changed: number[] = [];
      for (let at = 0; at < pixels.length; at++) {
        if (previous === null || pixels[at] !== previous[at]) changed.push(at);
      }
      const colors = new Uint8ClampedArray(
        Uint32Array.from(changed, (at) => pixels[at] ?? 0).buffer,
      );
      const others =
        changed.length === 0
          ? []
          : quantize(colors, MAX_COLORS - DOMINANT_COLOR_COUNT, { format: 'rgb565' });
      const palette = [...dominantColors.map(toRgb), ...others];
      const found = changed.length === 0 ? [] : applyPalette(colors, palette, 'rgb565');
      const indices = new Uint8Array(pixels.length).fill(TRANSPARENT_INDEX);
      changed.forEach((at, index) => {
        // `applyPalette` is approximate, which would leave a smudge behind whatever moves.
        const exact = dominantColors.indexOf(pixels[at] ?? 0);
        indices[at] = exact < 0 ? (found[index] ?? TRANSPARENT_INDEX) : exact;
      });
      while (palette.length <= TRANSPARENT_INDEX) palette.push([0, 0, 0]);
      gif.writeFrame(indices, width, height, {
        palette,
        delay: Math.round(seconds * 1000),
        dispose: 1,
        transparent: previous !== null,
        transparentIndex: TRANSPARENT_INDEX,
      });
      lastPixels = pixels;
      return Promise.resolve();
    },
    finish: () => {
      gif.finish();
      return Promise.resolve(new Blob([gif.bytes()], { type: 'image/gif' }));
    },
    cancel: () => Promise.resolve(),
  };
}
