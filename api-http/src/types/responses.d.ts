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

/** A page of a change feed. */
interface ChangePage {
  changes: Change[];
  cursor: string;
  complete: boolean;
}

/** The state of a changed key, which is percent-encoded. A data type has `type` in place of siblings. */
interface Change {
  key: string;
  deleted: boolean;
  siblings?: Sibling[];
  type?: string;
}

/** A version of a key. A deleted one has no value. */
interface Sibling {
  deleted: boolean;
  vtag: string;
  content_type?: string;
  content_encoding?: string;
  metadata?: Record<string, string>;
  indexes?: Record<string, string[]>;
  links?: { url: string; tag: string }[];
  /** Whether it has entries that only Protocol Buffers can show. */
  omits_entries?: boolean;
  /** Seconds. */
  expires_in?: number;
  value_encoding?: 'json' | 'text' | 'base64';
  value?: unknown;
}

/** The result of a key in a batch. A data type has `type` in place of siblings. */
interface KeyResult {
  status: number;
  error?: string;
  reason?: string;
  begun?: boolean;
  context?: string;
  siblings?: Sibling[];
  type?: string;
}

/** An index on a field, with the members that have not built it yet. */
interface DeclaredIndex {
  name: string;
  field: string;
  built: boolean;
  building: string[];
  unreachable: string[];
}

/** The sender of the requests. A browser can drop a secret, but not a certificate. */
interface User {
  name: string;
  has_secret: boolean;
  grants: { on: string; permissions: string[] }[];
}

/** An event of X-Gramme-Explain. */
interface TraceEvent {
  ms: number;
  type: string;
  node: string;
  detail?: string;
}
