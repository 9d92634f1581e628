/** The web worker for the cross-engine comparison. */
import type { JsEngineCheckRequest } from './answer';
import { answer } from './answer';

self.onmessage = ({ data }: MessageEvent<JsEngineCheckRequest>) => {
  answer(data).then(
    (result) => self.postMessage({ answer: result }),
    (error: unknown) => self.postMessage({ failed: String(error) }),
  );
};
