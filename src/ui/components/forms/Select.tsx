/**
 * A drop-down list with one chosen value.
 * React Aria's collection code is large, so import this file only from lazily loaded components.
 */
import { Check, ChevronDown } from 'lucide-react';
import type { KeyboardEvent, ReactNode } from 'react';
import { memo, useRef, useState } from 'react';
import {
  Button,
  Header,
  ListBox,
  ListBoxItem,
  ListBoxSection,
  Popover,
  Select as AriaSelect,
} from 'react-aria-components';
import { getCssZoom, getZoomCorrectedBoundingRect } from '../../lib/cssZoom';
import type { FormFieldProps } from './formField';
import { FieldParts, getFieldProps } from './formField';
import '../menu.css';
import './select.css';

export interface SelectOption<Value> {
  readonly value: Value;
  readonly label: string;
  /** The heading above this option. The options of a group must be adjacent. */
  readonly group?: string;
  readonly isDisabled?: boolean;
}

export interface SelectProps<Value> extends FormFieldProps {
  /** Compared with the options' values by `===`. */
  readonly value: NoInfer<Value> | undefined;
  readonly options: readonly SelectOption<Value>[];
  /** Shown while no option has the value. */
  readonly placeholder?: string;
  readonly isDisabled?: boolean;
  readonly autoFocus?: boolean;
  readonly onChange: (value: Value) => void;
}

const OPENING_KEYS = new Set([' ', 'Enter', 'ArrowUp', 'ArrowDown']);

/** True if the page's shortcuts should get this key after a choice. They never apply in a dialog. */
const isKeyForPage = ({ key, currentTarget }: KeyboardEvent): boolean =>
  !OPENING_KEYS.has(key) && currentTarget.closest('[role=dialog]') === null;

export function Select<const Value>(props: SelectProps<Value>): ReactNode {
  const { label, value, options, placeholder, isDisabled = false, onChange } = props;
  const trigger = useRef<HTMLButtonElement>(null);
  // The button gets the focus back after a choice, when type-ahead would swallow the page's shortcuts.
  const [hasChosen, setChosen] = useState(false);
  const fieldProps = getFieldProps(props);
  // Options are keyed by index, because a value need not be a valid key.
  const index = options.findIndex((option) => option.value === value);
  return (
    <AriaSelect
      {...fieldProps}
      autoFocus={props.autoFocus === true}
      isDisabled={isDisabled}
      value={index < 0 ? null : index}
      onChange={(key) => {
        const option = key === null ? undefined : options[Number(key)];
        if (option !== undefined) onChange(option.value);
      }}
      onOpenChange={(isOpen) => setChosen(!isOpen)}
    >
      <FieldParts {...props}>
        <Button
          ref={trigger}
          className="field select"
          onBlur={() => setChosen(false)}
          render={(domProps) => (
            // Like a native select, this is a combobox that has the label as its name and the choice as its value.
            <button
              {...domProps}
              role="combobox"
              aria-label={label}
              aria-labelledby={undefined}
              aria-invalid={fieldProps.isInvalid}
              data-value={String(value)}
              data-chosen={hasChosen || undefined}
              onKeyDown={(event) => {
                if (!hasChosen || !isKeyForPage(event)) domProps.onKeyDown?.(event);
              }}
            />
          )}
        >
          <span>{options[index]?.label ?? placeholder}</span>
          <ChevronDown size={16} aria-hidden />
        </Button>
      </FieldParts>
      <Popover
        className="floating menu-popover select__popover"
        getTargetRect={getZoomCorrectedBoundingRect}
        offset={4}
        // The popover is outside a zoomed panel, but its text should be as large as the button's.
        style={() => ({ fontSize: `${getCssZoom(trigger.current)}em` })}
      >
        <OptionList options={options} />
      </Popover>
    </AriaSelect>
  );
}

/** React Aria renders the options even while closed, and panels render on every event of a run. */
const OptionList = memo(
  ({ options }: { readonly options: readonly SelectOption<unknown>[] }): ReactNode => {
    const items = options.map(({ value, label, isDisabled = false }, at) => (
      <ListBoxItem
        key={at}
        id={at}
        className="menu__item"
        textValue={label}
        isDisabled={isDisabled}
        data-value={String(value)}
      >
        <span className="menu__text">{label}</span>
        <Check size={16} aria-hidden />
      </ListBoxItem>
    ));
    return (
      <ListBox className="select__list">
        {options.map(({ group }, at) => {
          if (group === undefined) return items[at];
          if (group === options[at - 1]?.group) return null;
          return (
            <ListBoxSection key={`group ${group}`} className="menu__section">
              <Header className="menu__heading">{group}</Header>
              {items.filter((_, other) => options[other]?.group === group)}
            </ListBoxSection>
          );
        })}
      </ListBox>
    );
  },
  (before, after) => JSON.stringify(before) === JSON.stringify(after),
);
