/** The web worker entry point for checking that runs are identical across JavaScript engines. */
import type { JsEngineCheckRequest } from './answer';
import { answer } from './answer';

self.onmessage = ({ data }: MessageEvent<JsEngineCheckRequest>) => {
  answer(data).then(
    (result) => self.postMessage({ answer: result }),
    (error: unknown) => self.postMessage({ failed: String(error) }),
  );
};
