/**
 * Two nodes that each believe they lead, in English: what the one that is ahead does, then why the other
 * has not stopped. Every combination stands in the catalogue, so that a key is never made up.
 */

const HEADS: { readonly [key: string]: string } = {
  takes: '{{node}} takes the lead',
  restarts: '{{node}} restarts and takes the lead',
  leads: '{{node}} leads',
  believes: '{{node}} believes it leads',
};

/** `{news}` is what has not been heard of: the attempt, or the claim itself. */
const REASONS: { readonly [key: string]: string } = {
  Torn: ': it has not heard of {news}, because the network is torn between them.',
  OneWay: ': it has not heard of {news}, because the way from {{node}} to {{other}} is cut.',
  Paused: ': it is paused and has not heard of {news}.',
  Stuck: ': its disk is stuck, and it has not heard of {news}.',
  Untold: ': {{node}} has not told it.',
  Unserved: ': no server has told it yet.',
  Yet: ': it has not heard of {news} yet.',
  Asleep: ': it is paused, so it has not noticed that it lost the lead.',
  Lost: ': it has not noticed that it lost the lead.',
  Plain: ' too.',
};

function combined(): { readonly [key: string]: string } {
  const all: { [key: string]: string } = {};
  for (const [head, begins] of Object.entries(HEADS)) {
    for (const [reason, ends] of Object.entries(REASONS)) {
      const still = '{{other}} still believes it leads';
      all[`rivals_${head}_${reason}`] = `${begins}. ${still}${ends.replace('{news}', '{{node}}')}`;
      all[`rivals_${head}_${reason}In`] =
        `${begins} in {{word}} {{attempt}}. ${still}${ends.replace('{news}', '{{word}} {{attempt}}')}`;
    }
  }
  return all;
}

export const rivalTexts: { readonly [key: string]: string } = {
  ...combined(),
  rivalsLate: '{{node}} leads, but {{other}} now believes it leads too.',
  rivalsLateIn:
    '{{node}} leads in {{word}} {{attempt}}, but {{other}} now believes it leads an older {{word}}.',
  rivalsLateBelieves: '{{node}} believes it leads, and {{other}} now does too.',
  rivalsLateBelievesIn:
    '{{node}} believes it leads in {{word}} {{attempt}}, and {{other}} now believes it leads an older {{word}}.',
  rivalsBrief: '{{node}} and {{other}} both believe they lead.',
  rivalsSplitTorn:
    'Split brain: {{node}} and {{other}} both lead, because the network is torn between them.',
  rivalsSplitOneWay:
    'Split brain: {{node}} and {{other}} both lead, because the way from {{node}} to {{other}} is cut.',
  rivalsSplitPaused:
    'Split brain: {{node}} and {{other}} both lead. {{other}} is paused and knows nothing of it.',
  rivalsSplitUntold:
    'Split brain: {{node}} and {{other}} both lead. They could talk, but nobody tells {{other}} of {{node}}.',
  rivalsSplitYet:
    'Split brain: {{node}} and {{other}} both lead, until {{other}} hears of {{node}}.',
  rivalsSplitMembers:
    'Split brain: {{node}} and {{other}} both lead, each by a majority of the members that it knows of.',
  rivalsSplitPlain: 'Split brain: {{node}} and {{other}} both lead.',
  manySplit: 'Split brain: {{nodes}} all lead or think so.',
  manyLeaders: '{{nodes}} all believe that they lead.',
};
