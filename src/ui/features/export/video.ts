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
import type { Encoder } from './film';

/** Codecs that also play outside browsers. Slide software only accepts MP4 with AVC. */
const CODECS = { mp4: ['avc'], webm: ['vp9', 'vp8'] } as const satisfies {
  readonly [kind: string]: readonly VideoCodec[];
};

export type VideoKind = keyof typeof CODECS;

const codecFor = (
  kind: VideoKind,
  size: { readonly width: number; readonly height: number },
): Promise<VideoCodec | null> => getFirstEncodableVideoCodec([...CODECS[kind]], size);

export async function videoKinds(size: {
  readonly width: number;
  readonly height: number;
}): Promise<readonly VideoKind[]> {
  const kinds = Object.keys(CODECS) as readonly VideoKind[];
  const able = await Promise.all(kinds.map((kind) => codecFor(kind, size)));
  return kinds.filter((_, index) => able[index] !== null);
}

export async function videoEncoder(kind: VideoKind, canvas: HTMLCanvasElement): Promise<Encoder> {
  const codec = await codecFor(kind, canvas);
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
