/**
 * English texts for the "Go to" controls, breakpoints, the playback loop and the leader bar's
 * legend. Loaded on first use.
 */
import { EVENT_SYMBOL_LEGEND } from '../../narration/eventSymbolLegend';
import { EVENT_CONDITIONS } from '../../session/goals/eventConditionKinds';

/**
 * Labels for the conditions that can trigger a breakpoint. The `stops.does` labels are shown after
 * a node's name.
 */
const breakpointTexts: { readonly [key: string]: string } = Object.fromEntries(
  Object.entries(EVENT_CONDITIONS).flatMap(
    ([when, { any, does = '', at = `{{node, Node}} ${does}` }]) => [
      [`stop.${when}`, any],
      [`stop.${when}.at`, at],
      [`stops.does.${when}`, does],
    ],
  ),
);

const markerDescriptions = Object.fromEntries(
  Object.entries(EVENT_SYMBOL_LEGEND).map(([symbol, description]) => [
    `stripKey.${symbol}`,
    description,
  ]),
);

export const timeNavigationTexts = {
  'go.title': 'Go to',
  'go.event': 'Event',
  'go.eventGo': 'Go to this event',
  'go.time': 'Time (ms)',
  'go.timeInDelays': 'Time (message delays)',
  'go.timeInDelays_rounds': 'Time (rounds)',
  'go.timeGo': 'Go to this time',
  'go.help': 'Simulated up to event {{event}} ({{time}}).',
  'go.badEvent': 'Enter a whole number from 0 to {{most}}. To go further, enter a time instead.',
  'go.badTime': 'Enter a time from 0 to {{most, ms}}, such as 1250.5.',
  'go.do': 'Go',
  'go.stops': 'Breakpoints and loop',
  'go.key': 'Leader bar legend',

  'stops.title': 'Breakpoints and loop',
  'stops.when': 'Pause playback when',
  'stops.add': 'Pause when',
  'stops.who': 'Node',
  'stops.what': 'Condition',
  'stops.any': 'any node',
  'stops.addIt': 'Add',
  'stops.remove': 'Remove breakpoint: {{what}}',
  'stops.help':
    'Playback pauses right after the matching event, at any speed. Share links do not include breakpoints.',

  ...breakpointTexts,

  'loop.title': 'Loop',
  'loop.clear': 'Clear loop',
  'loop.half': 'One end of the loop is set at {{time}}.',
  'loop.whole': 'Playback loops from {{from}} to {{to}}.',
  'loop.help':
    'Use the playhead to set the start and end of the loop, or Shift-drag across the leader bar. Drag A or B to adjust the loop, or press Esc to clear it.',

  'stripKey.title': 'Leader bar legend',
  'stripKey.band': 'In the bar',
  'stripKey.period': 'working leader',
  'stripKey.two': 'two active leaders',
  'stripKey.gap': 'no working leader',
  'stripKey.crowd': 'leader changes too frequent to display',
  'stripKey.above': 'Above the bar',
  'stripKey.markers': 'Markers',
  ...markerDescriptions,
  'stripKey.count': 'number of overlapping markers',
  'stripKey.loop': 'playback loop',
} as const;
