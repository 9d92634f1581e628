/** Captures the diagram of the Steps tab, in the diagram's own units. */
export interface StepsSnapshot {
  readonly heads: readonly { readonly name: string; readonly x: number; readonly status: string }[];
  readonly arrows: readonly {
    readonly sent: number;
    readonly fromX: number;
    readonly toX: number;
    /** True if the arrow starts above the current row and does not end by that row's bottom. */
    readonly passesPlayhead: boolean;
  }[];
}

/** Runs in the page. Returns null while Steps is closed. */
export function captureSteps(): StepsSnapshot | null {
  const steps = document.querySelector('.steps');
  if (steps === null) return null;
  const heads = [...steps.querySelectorAll<SVGGElement>('.seq__head')].map((head) => ({
    name: head.textContent ?? '',
    x: head.transform.baseVal.getItem(0).matrix.e,
    status: /seq__head--(\w+)/.exec(head.getAttribute('class') ?? '')?.[1] ?? '',
  }));
  const current = steps.querySelector('.steps__row[aria-selected=true]')?.getBoundingClientRect();
  const arrows = [...steps.querySelectorAll('.steps__diagram .seq__arrow')].map((arrow) => {
    const line = arrow.querySelector<SVGPathElement>('.seq__line')!;
    const [from, to] = [line.getPointAtLength(0), line.getPointAtLength(line.getTotalLength())];
    const toScreenY = (point: DOMPoint): number => point.matrixTransform(line.getScreenCTM()!).y;
    const passesPlayhead =
      current !== undefined &&
      toScreenY(from) < current.top - 1 &&
      (arrow.classList.contains('seq--flying') || toScreenY(to) > current.bottom + 1);
    const sent = Number(arrow.getAttribute('data-sent'));
    return { sent, fromX: from.x, toX: to.x, passesPlayhead };
  });
  return { heads, arrows };
}
