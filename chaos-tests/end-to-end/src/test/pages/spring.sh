# A program with Spring Boot, whose libraries WalksTest has fetched.
tern serve
page docs/start/clients.md
block spring-cloud-aws >application.properties
spring=$root/chaos-tests/clients/spring
javac -cp "$spring/target/dependency/*" -d . "$spring/Orders.java"
java -XX:TieredStopAtLevel=1 -cp ".:$spring/target/dependency/*" Orders >output
tern queue receive orders | grep 'one tea, please'
