/**
 * Captures raw DOM data from the cluster view: votes, the leader that each node follows, message
 * shapes, network links and the legend. `readStageLeadershipClaims` interprets the data.
 */

/** The ring of votes drawn around one node, as SVG path data for each kind of vote. */
export interface VoteRingSnapshot {
  readonly yes: string;
  readonly no: string;
  readonly pending: string;
  /**
   * The SVG path of the arc that shows the vote total. Large clusters draw this arc instead of one
   * segment per voter.
   */
  readonly gauge: string;
  readonly notch: string;
}

export interface StageMarksSnapshot {
  readonly votes: { readonly [node: string]: VoteRingSnapshot };
  /** The count shown next to each node, such as `1 of 3` or `1 of 3 votes`. */
  readonly tallies: { readonly [node: string]: string };
  /**
   * Each node's label about its leader, such as `follows n1`. `full` is true if the label is
   * highlighted.
   */
  readonly flags: { readonly [node: string]: { readonly word: string; readonly full: boolean } };
  /** The shape and position of each labeled message. */
  readonly outlines: readonly {
    readonly shape: string;
    /** Whether the message has a check mark or a cross. */
    readonly signed: boolean;
    readonly text: string;
    readonly x: number;
    readonly y: number;
    readonly w: number;
    readonly h: number;
  }[];
  /**
   * The SVG path data of the network links, keyed by drawing style. The arrows to ring successors
   * are included.
   */
  readonly links: { readonly [look: string]: string };
  /** The CSS classes of each legend entry's icon, and its label. */
  readonly legend: readonly { readonly look: string; readonly words: string }[];
  readonly linksInWords: readonly string[];
  /** The algorithm, node count and seed in the header. */
  readonly title: readonly string[];
  /** The caption on the card in Steps, or an empty string if it shows none. */
  readonly card: string;
}

/**
 * Reads the vote rings, leader flags, message outlines, links and legend from the DOM. Runs in the
 * page.
 */
export function captureStageMarks(): StageMarksSnapshot {
  const all = (selector: string, within: ParentNode = document): Element[] => [
    ...within.querySelectorAll(selector),
  ];
  const isShown = (element: Element | null): element is Element => {
    for (let at = element; at !== null && at.tagName !== 'svg'; at = at.parentElement) {
      if (at.getAttribute('display') === 'none') return false;
    }
    return element !== null;
  };
  const text = (element: Element | null): string =>
    (element?.textContent ?? '').replace(/\s+/g, ' ').trim();
  const path = (selector: string, within: ParentNode): string => {
    const found = within.querySelector(selector);
    return isShown(found) ? (found.getAttribute('d') ?? '') : '';
  };
  const stage = document.querySelector('svg[data-us]') ?? document;
  const votes: Record<string, VoteRingSnapshot> = {};
  for (const node of all('[data-node]', stage)) {
    const ring = node.querySelector('.votes');
    if (!isShown(ring)) continue;
    votes[node.getAttribute('data-node') ?? ''] = {
      yes: path('.vote-yes', ring),
      no: path('.vote-no', ring),
      pending: path('.vote-pending', ring),
      gauge: path('.gauge', ring),
      notch: path('.vote-notch', ring),
    };
  }
  const tallies: Record<string, string> = {};
  const flags: Record<string, { readonly word: string; readonly full: boolean }> = {};
  for (const label of all('[data-label]', stage)) {
    const id = label.getAttribute('data-label') ?? '';
    const tally = label.querySelector('.label-tally[display=inline]');
    const flag = label.querySelector('.label-belief[display=inline]');
    if (isShown(tally)) tallies[id] = text(tally).replace(/,$/, '');
    if (isShown(flag)) flags[id] = { word: text(flag), full: flag.classList.contains('is-alarm') };
  }
  const outlines = all('[data-mark="pill"]:not(.fig-label)', stage)
    .filter((pill) => isShown(pill))
    .map((pill) => {
      const [, x = '0', y = '0'] =
        /translate\(\s*(-?[\d.]+)[ ,]+(-?[\d.]+)/.exec(pill.getAttribute('transform') ?? '') ?? [];
      const { width: w, height: h } = (pill as SVGGElement).getBBox();
      return {
        shape: /pill--(\w+)/.exec(pill.getAttribute('class') ?? '')?.[1] ?? '',
        signed: path('.pill-sign', pill) !== '',
        text: text(pill.querySelector('.pill-word')),
        x: Number(x),
        y: Number(y),
        w,
        h,
      };
    });
  return {
    votes,
    tallies,
    flags,
    outlines,
    links: {
      whole: path('.stage-link--edge', stage),
      cut: path('.stage-link--cut', stage),
      follows: path('.follows', stage),
      followsStale: path('.follows--stale', stage),
      open: path('.stage-link--open', stage),
      partitionGap: path('.stage-gap', stage) + path('.stage-tear', stage),
      // When there is no space to draw a partition, the isolated nodes get a tinted background
      // instead.
      ground: all('.stage-ground', stage)
        .filter((one) => isShown(one))
        .map((one) => one.getAttribute('class'))
        .join(),
      step: path('.ring-step:not(.ring-step--closed)', stage),
      closed: path('.ring-step--closed', stage),
    },
    legend: all('.legend [data-entry]').map((entry) => ({
      look: all('svg *', entry)
        .map((part) => part.getAttribute('class') ?? '')
        .join(' '),
      words: text(entry),
    })),
    linksInWords: all('ul[aria-label="Network links"] > li').map((item) => text(item)),
    title: all('.title-row :is([data-algorithm], .title-row__setup [aria-haspopup])').map(
      (one) => one.getAttribute('data-algorithm') ?? text(one).replaceAll(/\D/g, ''),
    ),
    card: text(document.querySelector('.step-card__caption')),
  };
}
