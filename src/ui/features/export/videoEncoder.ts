/** Encodes frames as WebM or MP4, depending on the browser's codec support. */
import {
  BufferTarget,
  CanvasSource,
  Mp4OutputFormat,
  Output,
  QUALITY_HIGH,
  WebMOutputFormat,
  getFirstEncodableVideoCodec,
} from 'mediabunny';
import type { VideoCodec } from 'mediabunny';
import type { AnimationEncoder } from './exportAnimation';

/** Codecs that also play outside browsers. Slide software only accepts MP4 with AVC. */
const CODECS = { mp4: ['avc'], webm: ['vp9', 'vp8'] } as const satisfies {
  readonly [kind: string]: readonly VideoCodec[];
};

export type VideoFormat = keyof typeof CODECS;

function findCodec(
  kind: VideoFormat,
  size: { readonly width: number; readonly height: number },
): Promise<VideoCodec | null> {
  // WebKitGTK crashes if it is asked about an encoder before anything has started its media framework.
  document.createElement('video').canPlayType(`video/${kind}`);
  return getFirstEncodableVideoCodec([...CODECS[kind]], size);
}

export async function getSupportedVideoFormats(size: {
  readonly width: number;
  readonly height: number;
}): Promise<readonly VideoFormat[]> {
  const kinds = Object.keys(CODECS) as readonly VideoFormat[];
  const codecs = await Promise.all(kinds.map((kind) => findCodec(kind, size)));
  return kinds.filter((_, index) => codecs[index] !== null);
}

export async function createVideoEncoder(
  kind: VideoFormat,
  canvas: HTMLCanvasElement,
): Promise<AnimationEncoder> {
  const codec = await findCodec(kind, canvas);
  if (codec === null) throw new Error(`this browser cannot encode ${kind} video`);
  const target = new BufferTarget();
  const format = kind === 'mp4' ? new Mp4OutputFormat() : new WebMOutputFormat();
  const output = new Output({ format, target });
  const source = new CanvasSource(canvas, { codec, bitrate: QUALITY_HIGH });
  output.addVideoTrack(source);
  await output.start();
  let atSeconds = 0;
  return {
    add: async (seconds) => {
      await source.add(atSeconds, seconds);
      atSeconds += seconds;
    },
    finish: async () => {
      await output.finalize();
      return new Blob([target.buffer ?? new ArrayBuffer(0)], { type: `video/${kind}` });
    },
    cancel: () => output.cancel(),
  };
}
