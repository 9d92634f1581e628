/**
 * The overflow dialog for narrow screens. It contains the node count, the seed and the actions that
 * the header shows on wide screens.
 */
import type { ReactNode } from 'react';
import type { PageActionId } from '../state/actions/pageActions';
import { ActionButton } from '../features/actions/ActionButton';
import { NodesPicker, SeedField, ThemeToggle } from '../features/settings/RunPickers';
import { MessageFilterToggle, ManualSchedulingButton } from '../features/playback/PlaybackBar';
import { PlainLabelsSwitch } from '../features/settings/PlainLabelsSwitch';

const MENU_ACTIONS: readonly PageActionId[] = [
  'learn',
  'done',
  'setup',
  'scenarios',
  'share',
  'export',
  'compare',
  'write',
  'many',
  'palette',
  'keys',
];

export function MoreDialog(): ReactNode {
  return (
    <div className="setup more">
      <div className="more__run">
        <NodesPicker />
        <SeedField />
      </div>
      <MessageFilterToggle />
      <PlainLabelsSwitch />
      <ManualSchedulingButton showLabel />
      {MENU_ACTIONS.map((id) => (
        <ActionButton key={id} action={id} showLabel hideShortcut />
      ))}
      <ActionButton action="network" showLabel />
      <ActionButton action="present" showLabel hideShortcut />
      <ThemeToggle words />
    </div>
  );
}
