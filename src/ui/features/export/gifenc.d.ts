/** What is used of gifenc, which comes without types. */
declare module 'gifenc' {
  type Palette = number[][];
  type Colours = 'rgb565' | 'rgb444' | 'rgba4444';

  export function quantize(
    rgba: Uint8ClampedArray,
    most: number,
    options?: { readonly format?: Colours },
  ): Palette;

  export function applyPalette(
    rgba: Uint8ClampedArray,
    palette: Palette,
    format?: Colours,
  ): Uint8Array;

  /** Puts known colours in place of those in the palette that are no further away than `threshold`. */
  export function snapColorsToPalette(
    palette: Palette,
    known: readonly (readonly number[])[],
    threshold?: number,
  ): void;

  interface Frame {
    readonly palette: Palette;
    /** Wall ms. */
    readonly delay: number;
    readonly transparent: boolean;
    readonly transparentIndex: number;
    /** 1: the next frame is laid over it. */
    readonly dispose: 1;
  }

  export function GIFEncoder(): {
    writeFrame(places: Uint8Array, width: number, height: number, frame: Frame): void;
    finish(): void;
    bytes(): Uint8Array<ArrayBuffer>;
  };
}
