/**
 * English caption templates for two nodes that both believe they are the leader: what the newer
 * leader does, then why the other has not stepped down. Every combination is generated up front, so
 * that each key used at run time exists.
 */

const OPENINGS: { readonly [key: string]: string } = {
  takes: '{{node, Node}} becomes the {{leaderWord}}',
  restarts: '{{node, Node}} restarts and becomes the {{leaderWord}}',
  leads: '{{node, Node}} is the {{leaderWord}}',
  believes: '{{node, Node}} believes it is the {{leaderWord}}',
};

/**
 * Templates that explain why the stale leader has not stepped down. `{news}` stands for what it has
 * not learned: the newer term, or that there is a new leader.
 */
const REASONS: { readonly [key: string]: string } = {
  Partitioned: ' {{other, Node}} has not {news} because of the partition.',
  OneWay:
    ' {{other, Node}} has not {news} because the link from {{node, node}} to {{other, node}} is down.',
  Paused: ' {{other, Node}} is paused and has not {news}.',
  Stuck: ' {{other, Node}} has a stalled disk and has not {news}.',
  Untold: ' {{node, Node}} has not notified {{other, node}}.',
  Yet: ' {{other, Node}} has not {news} yet.',
  Asleep: ' {{other, Node}} is paused and has not noticed that it lost leadership.',
  Lost: ' {{other, Node}} has not noticed that it lost leadership.',
  Plain: '',
};

function buildCombinations(): { readonly [key: string]: string } {
  const all: { [key: string]: string } = {};
  for (const [head, openingText] of Object.entries(OPENINGS)) {
    for (const [reason, reasonText] of Object.entries(REASONS)) {
      const still = 'but {{other, node}} believes it is still the {{leaderWord}}.';
      all[`rivals_${head}_${reason}`] =
        `${openingText}, ${still}${reasonText.replace('{news}', 'learned of the change')}`;
      all[`rivals_${head}_${reason}In`] =
        `${openingText} for {{word}} {{attempt}}, ${still}${reasonText.replace('{news}', 'seen {{word}} {{attempt}}')}`;
    }
  }
  return all;
}

export const leaderConflictCaptionTexts: { readonly [key: string]: string } = {
  ...buildCombinations(),
  rivalsLate:
    '{{node, Node}} is the {{leaderWord}}, but {{other, node}} now also believes it is the {{leaderWord}}.',
  rivalsLateIn:
    '{{node, Node}} is the {{leaderWord}} for {{word}} {{attempt}}, but {{other, node}} now believes it is the {{leaderWord}} for an earlier {{word}}.',
  rivalsLateBelieves:
    '{{node, Node}} believes it is the {{leaderWord}}, and now so does {{other, node}}.',
  rivalsLateBelievesIn:
    '{{node, Node}} believes it is the {{leaderWord}} for {{word}} {{attempt}}, and {{other, node}} now believes it is the {{leaderWord}} for an earlier {{word}}.',
  rivalsSame: '{{node, Node}} and {{other, node}} both believe they are the {{leaderWord}}{for}.',
  rivalsBrief: '{{nodes, Node}} both believe they are the {{leaderWord}}.',
  rivalsSplitPartitioned:
    'Split brain: {{node, node}} and {{other, node}} are both {{leaderWord}}s because a network partition separates them.',
  rivalsSplitOneWay:
    'Split brain: {{node, node}} and {{other, node}} are both {{leaderWord}}s because the link from {{node, node}} to {{other, node}} is down.',
  rivalsSplitUntold:
    'Split brain: {{node, node}} and {{other, node}} are both {{leaderWord}}s. They are connected, but neither has stepped down.',
  rivalsSplitYet:
    'Split brain: {{node, node}} and {{other, node}} are both {{leaderWord}}s. {{other, Node}} has not learned about {{node, node}} yet.',
  rivalsSplitMembers:
    'Split brain: {{node, node}} and {{other, node}} are both {{leaderWord}}s, each with a majority in its own view of the membership.',
  rivalsSplitPlain: 'Split brain: {{node, node}} and {{other, node}} are both {{leaderWord}}s.',
  manySplit: 'Split brain: {{nodes, node}} all believe they are the {{leaderWord}}.',
  manyLeaders: '{{nodes, Node}} all believe they are the {{leaderWord}}.',
};
