import { type ReactNode, Suspense, useState } from "react";

interface DialogButtonProps {
  /** Returns the dialog. It exists only while it is open, so it starts empty each time. */
  dialog: (close: () => void) => ReactNode;
  /** The name for screen readers, if the text alone is ambiguous. */
  label?: string;
  isMain?: boolean;
  isDisabled?: boolean;
  children: ReactNode;
}

/** A button that opens a dialog. */
export function DialogButton({ dialog, label, isMain, isDisabled, children }: DialogButtonProps): ReactNode {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button
        type="button"
        className={isMain ? "main" : ""}
        aria-label={label}
        disabled={isDisabled}
        onClick={() => setOpen(true)}
      >
        {children}
      </button>
      <Suspense>{isOpen && dialog(() => setOpen(false))}</Suspense>
    </>
  );
}
