/** English: a run in a frame of another site, and the code that puts it there. */
export const frameTexts = {
  'frame.whole': 'Open in Conclave',
  'frame.wholeTip': 'Opens this very event in a new tab, where you can change the run',
  'frame.back': 'Back to the previous event of the story',
  'frame.on': 'On to the next event of the story',
  'frame.otherVersion':
    'Saved by another version of Conclave. This run may differ from the original.',
  'frame.trouble': 'This run cannot be shown',
  'frame.endless': 'This run never ends, so it cannot start again by itself.',
  'frame.endlessHint': 'Say where it starts again: a time in ms, such as to=3000.',

  'frame.title': 'In a web page',
  'frame.intro':
    'Paste this code into the HTML of a course page, an article or a wiki. Readers can play the run there; nobody can change it.',
  'frame.ownMachine':
    'Your own machine serves this page, and nobody else can reach it there. Put it on a host first.',
  'frame.code': 'Code for the page',
  'frame.copy': 'Copy the code',
  'frame.copyByHand': 'The browser did not let us copy. The code is selected: copy it by hand.',
  'frame.from': 'From',
  'frame.to': 'To',
  'frame.ms': 'ms',
  'frame.fromStart': 'the start',
  'frame.toEnd': 'the end',
  'frame.loop': 'Start again at the end',
  'frame.controls': 'With the strip and steps',
  'frame.theme': 'Colours',
  'frame.theme.auto': 'as the reader’s system',
  'frame.theme.light': 'light',
  'frame.theme.dark': 'dark',
  'frame.fillTo': 'Fill in “To”.',
  'frame.noTime': '“{{text}}” is no time in ms.',
} as const;
