package io.tern.topics.filter;

/** How exactly the numbers of policies and messages are compared. */
enum Precision {
  /** SNS's. */
  FIVE_DECIMALS,
  /** EventBridge's. Whole numbers stay exact, so that long ids are told apart. */
  DOUBLE
}
