/**
 * Records the drawing calls and colors of each canvas's latest frame, without changing what is
 * drawn.
 */
import type { Page } from 'playwright/test';

/** One drawing call, in CSS px. */
export type CanvasCall =
  | {
      readonly call: 'stroke';
      readonly style: string;
      readonly dash: readonly number[];
      readonly alpha: number;
      /** Each polyline is a flat list of x and y coordinates. */
      readonly lines: readonly (readonly number[])[];
    }
  | {
      readonly call: 'fillRect' | 'strokeRect';
      readonly style: string;
      readonly alpha: number;
      readonly box: readonly [x: number, y: number, width: number, height: number];
    }
  | {
      readonly call: 'fillText';
      readonly style: string;
      readonly text: string;
      readonly x: number;
      readonly y: number;
      readonly align: string;
    };

/** Starts recording canvas drawing calls. Call before opening the page. */
export async function recordCanvasCalls(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const drawn = new WeakMap<HTMLCanvasElement, CanvasCall[]>();
    const paths = new WeakMap<CanvasRenderingContext2D, number[][]>();
    Object.assign(window, { drawnOn: (canvas: HTMLCanvasElement) => drawn.get(canvas) ?? [] });
    const proto = CanvasRenderingContext2D.prototype;
    const style = (value: string | CanvasGradient | CanvasPattern): string =>
      typeof value === 'string' ? value : 'pattern';
    const add = (context: CanvasRenderingContext2D, what: CanvasCall): void => {
      drawn.get(context.canvas)?.push(what);
    };
    const before = <K extends 'setTransform' | 'beginPath' | 'moveTo' | 'lineTo'>(
      name: K,
      record: (context: CanvasRenderingContext2D, args: readonly number[]) => void,
    ): void => {
      const original = proto[name] as (...args: unknown[]) => unknown;
      Object.assign(proto, {
        [name](this: CanvasRenderingContext2D, ...args: number[]) {
          record(this, args);
          return original.apply(this, args);
        },
      });
    };
    // Clear the recorded calls on `setTransform`, which is the first call of every frame.
    before('setTransform', ({ canvas }) => drawn.set(canvas, []));
    before('beginPath', (context) => paths.set(context, []));
    before('moveTo', (context, [x = 0, y = 0]) => paths.get(context)?.push([x, y]));
    before('lineTo', (context, [x = 0, y = 0]) => paths.get(context)?.at(-1)?.push(x, y));
    const { stroke, fillRect, strokeRect, fillText } = proto;
    proto.stroke = function (this: CanvasRenderingContext2D, path?: Path2D): void {
      if (path !== undefined) {
        Reflect.apply(stroke, this, [path]);
        return;
      }
      const lines = (paths.get(this) ?? []).filter((line) => line.length >= 4);
      const { strokeStyle, globalAlpha: alpha } = this;
      const dash = this.getLineDash();
      add(this, { call: 'stroke', style: style(strokeStyle), dash, alpha, lines });
      Reflect.apply(stroke, this, []);
    };
    proto.fillRect = function (this: CanvasRenderingContext2D, x, y, width, height): void {
      const box = [x, y, width, height] as const;
      const { fillStyle, globalAlpha: alpha } = this;
      add(this, { call: 'fillRect', style: style(fillStyle), alpha, box });
      fillRect.call(this, x, y, width, height);
    };
    proto.strokeRect = function (this: CanvasRenderingContext2D, x, y, width, height): void {
      const box = [x, y, width, height] as const;
      const { strokeStyle, globalAlpha: alpha } = this;
      add(this, { call: 'strokeRect', style: style(strokeStyle), alpha, box });
      strokeRect.call(this, x, y, width, height);
    };
    proto.fillText = function (this: CanvasRenderingContext2D, text, x, y, maxWidth): void {
      const { fillStyle, textAlign: align } = this;
      add(this, { call: 'fillText', style: style(fillStyle), text, x, y, align });
      if (maxWidth === undefined) fillText.call(this, text, x, y);
      else fillText.call(this, text, x, y, maxWidth);
    };
  });
}
