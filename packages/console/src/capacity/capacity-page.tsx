import { CALCULATIONS, type Calculation, CapacityError, formatResult, type Result } from "@pulsewire/capacity";
import type { ReactNode } from "react";
import { TextField } from "../ui/fields.tsx";
import { useViewState } from "../views/view-state.tsx";

/** Plans a cluster: traffic, recovery times, quorums and costs. Needs no data of the cluster. */
export function CapacityPage(): ReactNode {
  return (
    <>
      <header className="head">
        <h1>Capacity</h1>
        <span className="soft">Change a value to see its effect. The URL contains your values.</span>
      </header>
      {CALCULATIONS.map((calculation) => (
        <CalculationCard key={calculation.name} calculation={calculation} />
      ))}
    </>
  );
}

function CalculationCard({ calculation }: { calculation: Calculation }): ReactNode {
  const { name, title, inputs } = calculation;
  const [state, change] = useViewState(name);
  // The state of a card has the form `copies:3,zones:2`.
  const given = new URLSearchParams(state.replaceAll(",", "&").replaceAll(":", "="));
  const set = (input: string, text: string): void => {
    const next = new URLSearchParams(given);
    if (text === String(inputs[input]?.default)) next.delete(input);
    else next.set(input, text);
    change(String(next).replaceAll("&", ",").replaceAll("=", ":"));
  };
  const results = resultsOf(calculation, given);
  const failure = results instanceof CapacityError ? results : undefined;
  return (
    <section className="card" aria-label={title}>
      <header>
        <h2>{title}</h2>
      </header>
      <div className="calculation">
        <div className="columns">
          {Object.entries(inputs).map(([input, { text, default: usual }]) => (
            <TextField
              key={input}
              label={text}
              value={given.get(input) ?? String(usual)}
              mistake={failure?.input === input ? `This ${failure.detail.replace(", not NaN", "")}.` : undefined}
              onChange={(value) => set(input, value)}
            />
          ))}
        </div>
        {failure !== undefined ? (
          <p className="warn">
            {failure.input === undefined ? failure.detail : "The results appear when all fields are valid."}
          </p>
        ) : (
          <dl aria-live="polite">
            {Object.entries(results).map(([name, result]) => (
              <div key={name}>
                <dt>{result.text}</dt>
                <dd className="num">{formatResult(result)}</dd>
              </div>
            ))}
          </dl>
        )}
      </div>
    </section>
  );
}

function resultsOf(calculation: Calculation, given: URLSearchParams): Record<string, Result> | CapacityError {
  const numbers = [...given].map(([input, text]) => [input, text.trim() === "" ? Number.NaN : Number(text)]);
  try {
    return calculation.calculate(Object.fromEntries(numbers));
  } catch (error) {
    if (error instanceof CapacityError) return error;
    throw error;
  }
}
