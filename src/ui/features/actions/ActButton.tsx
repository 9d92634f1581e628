/**
 * A button for a page action. Its label, icon, shortcut, disabled reason and handler come from the
 * action's definition.
 */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { PageActId } from '../../state/actions/pageActs';
import { pageAct, shortcut } from '../../state/actions/pageActs';
import { useApp, useTick } from '../../state/context/app';
import type { PressProps } from '../../components/Press';
import { Press } from '../../components/Press';

interface Props extends Partial<PressProps> {
  readonly act: PageActId;
  /** Shows the label beside the icon. */
  readonly named?: boolean;
  /** Omits the shortcut hint, for places where shortcuts are inactive. */
  readonly keyless?: boolean;
}

/** Explicit props override the action's defaults. */
export function ActButton({ act: id, named, keyless, ...given }: Props): ReactNode {
  const { t, i18n } = useTranslation();
  const app = useApp();
  useTick();
  const { icon, blocked, go, keys } = pageAct(id);
  const why = blocked?.(app) ?? null;
  const label = given.label ?? t(`button.${id}`);
  return (
    <Press
      {...(icon !== undefined && { icon })}
      {...(named === true && { children: label })}
      {...(keyless !== true && keys.length > 0 && { shortcut: shortcut(id) })}
      reason={why === null ? null : t(why)}
      {...(i18n.exists(`word.${id}`) && { word: t(`word.${id}`) })}
      onPress={() => go(app, '')}
      {...given}
      label={label}
    />
  );
}
