/**
 * The app's button component: at least 24 px, with an accessible name and an optional shortcut. A
 * disabled button stays focusable so that users can read why it is disabled.
 */
import type { LucideIcon } from 'lucide-react';
import type { ReactNode, Ref } from 'react';
import type { Shortcut } from '../lib/keyboardShortcuts';

export interface ButtonProps {
  /** The accessible name. */
  readonly label: string;
  readonly onPress: () => void;
  readonly icon?: LucideIcon;
  readonly iconSize?: number;
  /** Shown next to the icon. Without children, the button is icon-only. */
  readonly children?: ReactNode;
  /** A short label shown under the icon on phones, which have no hover tooltips. */
  readonly iconLabel?: string;
  /** The keyboard shortcut for the same action. */
  readonly shortcut?: Shortcut;
  /** The tooltip text. Defaults to `label`. */
  readonly tip?: string;
  /** Why the button is disabled, or null if it is enabled. */
  readonly disabledReason?: string | null;
  /**
   * Called instead of `onPress` while the button is disabled, because touch screens have no tooltip
   * to show why it is disabled.
   */
  readonly onDisabledPress?: () => void;
  readonly opensMenu?: boolean;
  readonly ref?: Ref<HTMLButtonElement>;
  readonly pressed?: boolean;
  readonly expanded?: boolean;
  readonly className?: string;
  readonly autoFocus?: boolean;
  /** Submits the enclosing form after calling `onPress`. */
  readonly submits?: boolean;
}

export function Button(props: ButtonProps): ReactNode {
  const {
    label,
    onPress,
    icon: Icon,
    iconSize = 20,
    children,
    shortcut,
    disabledReason = null,
  } = props;
  const tip = [props.tip ?? label, shortcut && `(${shortcut.shown})`].filter(Boolean).join(' ');
  const tooltip = disabledReason === null ? tip : `${tip}. ${disabledReason}`;
  const icon = children === undefined;
  return (
    <button
      ref={props.ref}
      type={props.submits === true && disabledReason === null ? 'submit' : 'button'}
      className={['button', icon && 'button--icon', props.className].filter(Boolean).join(' ')}
      {...(icon && { 'aria-label': label })}
      {...(shortcut !== undefined && { 'aria-keyshortcuts': shortcut.aria })}
      {...(props.pressed !== undefined && { 'aria-pressed': props.pressed })}
      {...(props.opensMenu === true && { 'aria-haspopup': 'menu' })}
      {...(props.expanded !== undefined && { 'aria-expanded': props.expanded })}
      {...(disabledReason !== null && {
        'aria-disabled': true,
        'aria-description': disabledReason,
      })}
      {...((icon || tooltip !== label) && { 'data-tip': tooltip })}
      onClick={() => {
        if (disabledReason === null) onPress();
        else props.onDisabledPress?.();
      }}
    >
      {Icon !== undefined && <Icon size={iconSize} aria-hidden />}
      {children}
      {icon && props.iconLabel !== undefined && (
        <span className="button__word" aria-hidden>
          {props.iconLabel}
        </span>
      )}
    </button>
  );
}
