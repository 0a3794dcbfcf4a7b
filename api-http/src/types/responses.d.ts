/** A page of a list of buckets or keys. Names are percent-encoded. */
interface NamePage {
  buckets?: string[];
  keys?: string[];
  complete: boolean;
  continuation?: string;
}

/** A page of a query. Each of the results has one term, with its key. Both are percent-encoded. */
interface ResultPage {
  keys?: string[];
  results?: Record<string, string>[];
  continuation?: string;
}

/** An event of X-Gramme-Explain. */
interface TraceEvent {
  ms: number;
  type: string;
  node: string;
  detail?: string;
}
