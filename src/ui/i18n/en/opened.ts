/** English: what is said of a run that was opened, or that is too long for its address; loaded with links and files. */
export const openedTexts = {
  'opened.reproduced': 'The run was reproduced exactly, up to event {{event}}.',
  'opened.reproducedElsewhere':
    'Another version made this link. The run was reproduced exactly, up to event {{event}}.',
  'opened.diverged':
    'This run differs from the one that was linked (event {{event}}), though the version is the same: the link was changed by hand, or this browser computes wrongly.',
  'opened.divergedElsewhere':
    'This run differs from the one that was linked (event {{event}}): it was made by another version.',
  'opened.otherVersion': '{{problem}} {{hint}}',
  'opened.more_one': 'And {{count}} more note.',
  'opened.more_other': 'And {{count}} more notes.',
  'opened.kept':
    'This run no longer fits into a link. Its address works only on this device: save a file to hand it on.',
  'opened.notKept':
    'This run no longer fits into a link, and this browser does not keep it. Save it as a file.',
  'opened.share': 'Share',
} as const;
