/** Decodes exported images and videos in a blank page, where they can use nothing of the app. */
import type { BrowserContext, Page } from 'playwright/test';

export interface ImageReport {
  readonly width: number;
  readonly height: number;
  readonly colors: number;
  /** The fraction of pixels that differ from the other image. */
  readonly difference: number;
}

export interface VideoReport {
  readonly width: number;
  readonly height: number;
  readonly seconds: number;
}

export interface MediaFile {
  readonly name: string;
  readonly bytes: Buffer;
}

const MEDIA_TYPES: Readonly<Record<string, string>> = {
  svg: 'image/svg+xml',
  png: 'image/png',
  gif: 'image/gif',
  webm: 'video/webm',
  mp4: 'video/mp4',
};

/** The step between sampled pixels. */
const PIXEL_STRIDE = 7;

const toDataUrl = ({ name, bytes }: MediaFile): string =>
  `data:${MEDIA_TYPES[name.split('.').at(-1) ?? '']};base64,${bytes.toString('base64')}`;

export class MediaInspector {
  private constructor(private readonly blank: Page) {}

  static async open(context: BrowserContext): Promise<MediaInspector> {
    return new MediaInspector(await context.newPage());
  }

  inspectImage(file: MediaFile, other?: MediaFile): Promise<ImageReport> {
    const urls = (other === undefined ? [file] : [file, other]).map(toDataUrl);
    return this.blank.evaluate(
      async ([sources, stride]) => {
        const images = await Promise.all(
          sources.map(async (src) => {
            const image = new Image();
            image.src = src;
            await image.decode();
            return image;
          }),
        );
        const width = Math.min(...images.map((image) => image.naturalWidth));
        const height = Math.min(...images.map((image) => image.naturalHeight));
        const pixels = images.map((image) => {
          const canvas = new OffscreenCanvas(width, height);
          const context = canvas.getContext('2d', { willReadFrequently: true })!;
          context.drawImage(image, 0, 0);
          return new Uint32Array(context.getImageData(0, 0, width, height).data.buffer);
        });
        const [own, others] = [pixels[0]!, pixels.at(-1)!];
        const colors = new Set<number>();
        let different = 0;
        for (let at = 0; at < own.length; at += stride) {
          const a = own[at]!;
          const b = others[at]!;
          colors.add(a & 0xffffff);
          if (a === b) continue;
          let distance = 0;
          for (let shift = 0; shift < 24; shift += 8)
            distance += Math.abs(((a >> shift) & 0xff) - ((b >> shift) & 0xff));
          if (distance > 60) different++;
        }
        return {
          width: images[0]!.naturalWidth,
          height: images[0]!.naturalHeight,
          colors: colors.size,
          difference: different / Math.ceil(own.length / stride),
        };
      },
      [urls, PIXEL_STRIDE] as const,
    );
  }

  inspectVideo(file: MediaFile): Promise<VideoReport> {
    return this.blank.evaluate(async (src) => {
      const video = document.createElement('video');
      video.muted = true;
      video.src = src;
      await new Promise((done, fail) => {
        video.oncanplaythrough = done;
        video.onerror = () => fail(new Error(video.error?.message));
      });
      return { width: video.videoWidth, height: video.videoHeight, seconds: video.duration };
    }, toDataUrl(file));
  }
}
