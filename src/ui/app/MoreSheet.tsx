/**
 * The overflow dialog for narrow screens. It contains the node count, the seed and the actions that
 * the header shows on wide screens.
 */
import type { ReactNode } from 'react';
import type { PageActId } from '../state/actions/pageActs';
import { ActButton } from '../features/actions/ActButton';
import { NodesPicker, SeedField, ThemeToggle } from '../features/settings/RunPickers';
import { MessagesChoice, SeatButton } from '../features/playback/Transport';
import { PlainLabelsSwitch } from '../features/settings/PlainLabelsSwitch';

const SHEETS: readonly PageActId[] = [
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

export function MoreSheet(): ReactNode {
  return (
    <div className="setup more">
      <div className="more__run">
        <NodesPicker />
        <SeedField />
      </div>
      <MessagesChoice />
      <PlainLabelsSwitch />
      <SeatButton words />
      {SHEETS.map((id) => (
        <ActButton key={id} act={id} named keyless />
      ))}
      <ActButton act="network" named />
      <ActButton act="present" named keyless />
      <ThemeToggle words />
    </div>
  );
}
