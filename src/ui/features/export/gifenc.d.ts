/** Types for the parts of gifenc that Conclave uses. The package ships none. */
declare module 'gifenc' {
  type Palette = number[][];
  type ColorFormat = 'rgb565' | 'rgb444' | 'rgba4444';

  export function quantize(
    rgba: Uint8ClampedArray,
    maxColors: number,
    options?: { readonly format?: ColorFormat },
  ): Palette;

  export function applyPalette(
    rgba: Uint8ClampedArray,
    palette: Palette,
    format?: ColorFormat,
  ): Uint8Array;

  interface Frame {
    readonly palette: Palette;
    /** Frame duration in ms. */
    readonly delay: number;
    readonly transparent: boolean;
    readonly transparentIndex: number;
    /** Disposal method 1 draws the next frame on top of this one. */
    readonly dispose: 1;
  }

  export function GIFEncoder(): {
    writeFrame(indices: Uint8Array, width: number, height: number, frame: Frame): void;
    finish(): void;
    bytes(): Uint8Array<ArrayBuffer>;
  };
}
