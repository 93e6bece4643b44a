// The node words its errors as AWS does, because programs match on them. People need the cause.
const REWORDINGS: [RegExp, string][] = [
  [
    /^(Invalid Schedule Expression|Parameter ScheduleExpression is not valid).*/s,
    '$& Cron has six fields, and either the day or the weekday is "?", as in cron(0 2 * * ? *). A rate is written as rate(5 minutes).',
  ],
  [/("[^"]*") must be an object or an array.*/s, '$1 needs a list of values, as in {"amount": [100]}.'],
  [/\s+at \[Source: .*; line: (\d+), column: (\d+)\]/s, " (line $1, column $2)"],
  [/^The timestampInMillis parameter cannot be greater.*/s, "This time is in the future. Choose an earlier one."],
];

export const explained = (message: string) =>
  REWORDINGS.reduce((text, [words, plain]) => text.replace(words, plain), message);
