/** Joins screenshots into a GIF, by running the app's encoder in a blank page. */
import type { Browser } from 'playwright/test';
import { build } from 'vite';
import type * as GifEncoder from '../../src/ui/features/export/gifEncoder';

declare const gifEncoder: typeof GifEncoder;

const OUT_DIR = 'test-results/gif-encoder';

export async function encodeGif(
  browser: Browser,
  frames: readonly { readonly png: Buffer; readonly seconds: number }[],
): Promise<Uint8Array> {
  const entry = 'src/ui/features/export/gifEncoder.ts';
  await build({
    configFile: false,
    publicDir: false,
    logLevel: 'warn',
    build: {
      outDir: OUT_DIR,
      lib: { entry, name: 'gifEncoder', formats: ['iife'], fileName: 'index' },
    },
  });
  const page = await browser.newPage();
  await page.addScriptTag({ path: `${OUT_DIR}/index.iife.js` });
  const gif = await page.evaluate(
    async (all) => {
      const canvas = document.createElement('canvas');
      let encoder;
      for (const { png, seconds } of all) {
        const image = await createImageBitmap(new Blob([png]));
        Object.assign(canvas, { width: image.width, height: image.height });
        encoder ??= gifEncoder.createGifEncoder(canvas);
        canvas.getContext('2d')?.drawImage(image, 0, 0);
        await encoder.add(seconds);
      }
      if (encoder === undefined) throw new Error('There are no frames.');
      return new Uint8Array(await (await encoder.finish()).arrayBuffer());
    },
    frames.map(({ png, seconds }) => ({ png: new Uint8Array(png), seconds })),
  );
  await page.close();
  return gif;
}
