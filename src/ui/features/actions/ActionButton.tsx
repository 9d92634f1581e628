/**
 * A button for a page action. Its label, icon, shortcut, disabled reason and handler come from the
 * action's definition.
 */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { PageActionId } from '../../state/actions/pageActions';
import { getPageAction, getActionShortcut } from '../../state/actions/pageActions';
import { useApp } from '../../state/context/appContext';
import type { ButtonProps } from '../../components/Button';
import { Button } from '../../components/Button';

interface Props extends Partial<ButtonProps> {
  readonly action: PageActionId;
  /** Shows the label beside the icon. */
  readonly showLabel?: boolean;
}

/**
 * A button for a page action. Props passed explicitly override the action's default label, icon and
 * other settings.
 */
export function ActionButton({ action: id, showLabel, ...overrides }: Props): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const { icon, blocked, go, keys } = getPageAction(id);
  // Every tick of playback checks the reason, but only a new reason renders the button.
  const blockedReason = useStore(app.stores.player, () => blocked?.(app) ?? null);
  const label = overrides.label ?? t(`button.${id}`);
  return (
    <Button
      {...(icon !== undefined && { icon })}
      {...(showLabel === true && { children: label })}
      {...(keys.length > 0 && { shortcut: getActionShortcut(id) })}
      disabledReason={blockedReason === null ? null : t(blockedReason)}
      onPress={() => go(app, '')}
      {...overrides}
      label={label}
    />
  );
}
