/** Rasterizes a self-contained SVG in the browser, with no network requests. */

/** Scales the SVG to fill the canvas. Rejects if the browser cannot render it. */
export async function drawSvg(svg: string, canvas: HTMLCanvasElement): Promise<void> {
  const url = URL.createObjectURL(new Blob([svg], { type: 'image/svg+xml' }));
  try {
    const image = new Image();
    image.src = url;
    await image.decode();
    const pen = canvas.getContext('2d', { willReadFrequently: true });
    if (pen === null) throw new Error('this browser does not support canvas rendering');
    pen.clearRect(0, 0, canvas.width, canvas.height);
    pen.drawImage(image, 0, 0, canvas.width, canvas.height);
  } finally {
    URL.revokeObjectURL(url);
  }
}

/** Render at double resolution, so that the image is sharp on large screens and in print. */
const SHARP = 2;

const SIZE = /^<svg [^>]*?width="([\d.]+)" height="([\d.]+)"/;

export async function pngOf(svg: string): Promise<Blob> {
  const [, width = '', height = ''] = SIZE.exec(svg) ?? [];
  const canvas = document.createElement('canvas');
  canvas.width = Number(width) * SHARP;
  canvas.height = Number(height) * SHARP;
  await drawSvg(svg, canvas);
  return new Promise((done, fail) => {
    canvas.toBlob((blob) => {
      if (blob === null) fail(new Error('the image is too large for this browser'));
      else done(blob);
    }, 'image/png');
  });
}
