/**
 * Encodes frames as a GIF. Each frame stores only the pixels that changed, and the rest are
 * transparent.
 */
import { GIFEncoder, applyPalette, quantize, snapColorsToPalette } from 'gifenc';
import type { Encoder } from './film';

/** One palette entry is reserved for unchanged pixels. */
const COLOURS = 255;
const STAYS = 255;

/** This many dominant colors are kept exact, so that large areas do not flicker between frames. */
const AREAS = 16;
/** A palette color within this distance of a dominant color is snapped to it. */
const NEAR = 8;

function areasOf(pixels: Uint32Array): readonly (readonly number[])[] {
  const counts = new Map<number, number>();
  for (const pixel of pixels) counts.set(pixel, (counts.get(pixel) ?? 0) + 1);
  const most = [...counts].sort(([, a], [, b]) => b - a).slice(0, AREAS);
  return most.map(([pixel]) => [pixel & 255, (pixel >> 8) & 255, (pixel >> 16) & 255]);
}

export function gifEncoder(canvas: HTMLCanvasElement): Encoder {
  const { width, height } = canvas;
  const pen = canvas.getContext('2d', { willReadFrequently: true });
  if (pen === null) throw new Error('this browser does not support canvas rendering');
  const gif = GIFEncoder();
  let before: Uint32Array | null = null;
  let areas: ReturnType<typeof areasOf> = [];
  return {
    add: (seconds) => {
      const pixels = new Uint32Array(pen.getImageData(0, 0, width, height).data.buffer);
      const known = before;
      if (known === null) areas = areasOf(pixels);
      const changed: number[] = [];
      for (let at = 0; at < pixels.length; at++) {
        if (known === null || pixels[at] !== known[at]) changed.push(at);
      }
      const colours = new Uint8ClampedArray(
        Uint32Array.from(changed, (at) => pixels[at] ?? 0).buffer,
      );
      const palette = changed.length === 0 ? [] : quantize(colours, COLOURS, { format: 'rgb565' });
      snapColorsToPalette(palette, areas, NEAR);
      const found = changed.length === 0 ? [] : applyPalette(colours, palette, 'rgb565');
      const places = new Uint8Array(pixels.length).fill(STAYS);
      changed.forEach((at, index) => (places[at] = found[index] ?? STAYS));
      while (palette.length <= STAYS) palette.push([0, 0, 0]);
      gif.writeFrame(places, width, height, {
        palette,
        delay: Math.round(seconds * 1000),
        dispose: 1,
        transparent: known !== null,
        transparentIndex: STAYS,
      });
      before = pixels;
      return Promise.resolve();
    },
    finish: () => {
      gif.finish();
      return Promise.resolve(new Blob([gif.bytes()], { type: 'image/gif' }));
    },
    cancel: () => Promise.resolve(),
  };
}
