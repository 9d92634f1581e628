/** Rasterizes a self-contained SVG in the browser, with no network requests. */

/** Scales the SVG to fill the canvas. Rejects if the browser cannot render it. */
export async function drawSvgToCanvas(svg: string, canvas: HTMLCanvasElement): Promise<void> {
  const url = URL.createObjectURL(new Blob([svg], { type: 'image/svg+xml' }));
  try {
    const image = new Image();
    image.src = url;
    await image.decode();
    const context = canvas.getContext('2d', { willReadFrequently: true });
    if (context === null) throw new Error('this browser does not support canvas rendering');
    context.clearRect(0, 0, canvas.width, canvas.height);
    context.drawImage(image, 0, 0, canvas.width, canvas.height);
  } finally {
    URL.revokeObjectURL(url);
  }
}

/** Render at double resolution, so that the image is sharp on large screens and in print. */
const PIXEL_RATIO = 2;

const SVG_SIZE_PATTERN = /^<svg [^>]*?width="([\d.]+)" height="([\d.]+)"/;

export async function svgToPng(svg: string): Promise<Blob> {
  const [, width = '', height = ''] = SVG_SIZE_PATTERN.exec(svg) ?? [];
  const canvas = document.createElement('canvas');
  canvas.width = Number(width) * PIXEL_RATIO;
  canvas.height = Number(height) * PIXEL_RATIO;
  await drawSvgToCanvas(svg, canvas);
  return new Promise((resolve, reject) => {
    canvas.toBlob((blob) => {
      if (blob === null) reject(new Error('the image is too large for this browser'));
      else resolve(blob);
    }, 'image/png');
  });
}
