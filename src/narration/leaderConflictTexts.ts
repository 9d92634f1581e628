/**
 * English caption templates for two nodes that both believe they are the leader: what the newer
 * leader does, then why the other has not stepped down. Every combination is generated up front, so
 * that each key used at run time exists.
 */

const OPENINGS: { readonly [key: string]: string } = {
  takes: '{{node}} becomes the leader',
  restarts: '{{node}} restarts and becomes the leader',
  leads: '{{node}} is the leader',
  believes: '{{node}} believes it is the leader',
};

/**
 * Templates that explain why the stale leader has not stepped down. `{news}` stands for what it has
 * not learned: the newer term, or that there is a new leader.
 */
const REASONS: { readonly [key: string]: string } = {
  Partitioned: ' {{other}} has not {news} because of the partition.',
  OneWay: ' {{other}} has not {news} because the link from {{node}} to {{other}} is down.',
  Paused: ' {{other}} is paused and has not {news}.',
  Stuck: ' {{other}} has a stalled disk and has not {news}.',
  Untold: ' {{node}} has not notified {{other}}.',
  Yet: ' {{other}} has not {news} yet.',
  Asleep: ' {{other}} is paused and has not noticed that it lost leadership.',
  Lost: ' {{other}} has not noticed that it lost leadership.',
  Plain: '',
};

function buildCombinations(): { readonly [key: string]: string } {
  const all: { [key: string]: string } = {};
  for (const [head, openingText] of Object.entries(OPENINGS)) {
    for (const [reason, reasonText] of Object.entries(REASONS)) {
      const still = 'but {{other}} believes it is still the leader.';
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
  rivalsLate: '{{node}} is the leader, but {{other}} now also believes it is the leader.',
  rivalsLateIn:
    '{{node}} is the leader for {{word}} {{attempt}}, but {{other}} now believes it is the leader for an earlier {{word}}.',
  rivalsLateBelieves: '{{node}} believes it is the leader, and now so does {{other}}.',
  rivalsLateBelievesIn:
    '{{node}} believes it is the leader for {{word}} {{attempt}}, and {{other}} now believes it is the leader for an earlier {{word}}.',
  rivalsSame: '{{node}} and {{other}} both believe they are the leader{for}.',
  rivalsBrief: '{{nodes}} both believe they are the leader.',
  rivalsSplitPartitioned:
    'Split brain: {{node}} and {{other}} are both leaders because a network partition separates them.',
  rivalsSplitOneWay:
    'Split brain: {{node}} and {{other}} are both leaders because the link from {{node}} to {{other}} is down.',
  rivalsSplitUntold:
    'Split brain: {{node}} and {{other}} are both leaders. They are connected, but {{other}} has not been notified about {{node}}.',
  rivalsSplitYet:
    'Split brain: {{node}} and {{other}} are both leaders. {{other}} has not learned about {{node}} yet.',
  rivalsSplitMembers:
    'Split brain: {{node}} and {{other}} are both leaders, each with a majority in its own view of the membership.',
  rivalsSplitPlain: 'Split brain: {{node}} and {{other}} are both leaders.',
  manySplit: 'Split brain: {{nodes}} all believe they are the leader.',
  manyLeaders: '{{nodes}} all believe they are the leader.',
};
