/**
 * docs/reference/shortcuts.md is generated from the key bindings. `npm run unit -- shortcutsDoc -u` updates
 * it.
 */
import { expect, it } from 'vitest';
import { pageActionList } from '../../state/actions/pageActions';
import { dialogTexts } from '../../../i18n/en/dialogs';
import { formatShortcut } from '../../lib/keyboardShortcuts';

const GROUPS = ['time', 'nodes', 'network', 'page'] as const;

function formatRows(group: (typeof GROUPS)[number]): string[] {
  return pageActionList
    .filter((act) => act.group === group && act.keys.length > 0)
    .map((act) => {
      const { shown, alternative } = formatShortcut(act);
      return `| \`${shown}\`${alternative === '' ? '' : ` or \`${alternative}\``} | ${act.words} |`;
    });
}

it('lists every shortcut in the docs', async () => {
  const page = [
    '# Keyboard shortcuts',
    '',
    'Press `?` on the page to see this list, along with mouse and touch gestures. You can turn off single-key shortcuts there. On a Mac, shortcuts use Command instead of Control.',
    'The [teaching guide](../lecturers/presenting.md#presenting) lists the shortcuts for presentation mode.',
    '`←` and `→` skip background events, such as heartbeats and replies that change nothing.',
    'Under textbook timing, `←`, `→` and the step buttons move by one [round](exercises.md#textbook-timing). `,` and `.` still move by one event.',
    ...GROUPS.flatMap((group) => [
      '',
      `## ${dialogTexts[`keys.${group}`]}`,
      '',
      '| Key | Action |',
      '|---|---|',
      ...formatRows(group),
    ]),
    '',
  ];
  await expect(page.join('\n')).toMatchFileSnapshot('../../../../docs/reference/shortcuts.md');
});
